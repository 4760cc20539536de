/** A text whose expressions are `var` elements. `bare` leaves out their braces. */
export function Template({ text, bare }: { text: string; bare?: boolean }) {
  const parts = [...text.split(/(\{\{[^{}]*\}\})/).entries()];
  return (
    <>
      {parts.map(([position, part]) =>
        position % 2 ? <var key={position}>{bare ? part.slice(2, -2) : part}</var> : part,
      )}
    </>
  );
}
