import AppCore

/// The result of erasing an author's posts.
struct ErasedSocialPosts: APIModel {
    let posts: Int
}
