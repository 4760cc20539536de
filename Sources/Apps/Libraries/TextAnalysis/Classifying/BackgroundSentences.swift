extension TextClassifier.Example {
    /// Everyday sentences without a label. They teach a small model that "I want to" and "how do I" mean nothing.
    package static let background: [Self] = """
        I want to paint the fence|I would like to learn the piano|I need to water my plants|I have a blue bicycle|\
        How do I bake bread|How can I grow tomatoes|How long do elephants live|How much does the moon weigh|\
        How many legs has a spider|What is the tallest mountain|What are your favourite songs|What a lovely day|\
        Where is the north pole|Where can I see penguins|When was the wheel invented|When will it snow|\
        Why is the sky blue|Why did my cat scratch the sofa|Who won the football match|Which river is the longest|\
        Can you sing|Can I ask you something|Could you tell me a joke|Do you like poetry|Do you have a dog|\
        Is it going to rain|Is there life on other planets|Are you a robot|Please recite a poem|Show me a rainbow|\
        Tell me about the dinosaurs|Give me a riddle|My brother plays the violin|My garden is full of bees|\
        I am eating an apple|I was walking in the forest|I cannot whistle|I did not sleep well|It is a long story|\
        The soup has gone cold|This is not a pipe|We are at the beach|Hello, good morning|Thank you very much|\
        Yes please|No, not yet|I have a question|I need help with something|Help me with my crossword|Just a moment
        """.split(separator: "|").map { Self(String($0), label: nil) }
}
