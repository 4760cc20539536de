/** Shows JSON text with indentation. */
export function Json({ text }: { text: string }) {
  return <pre className="triggers-json">{JSON.stringify(JSON.parse(text), null, 2)}</pre>;
}
