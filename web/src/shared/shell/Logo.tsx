export function Logo({ size }: { size: number }) {
  return <img className="shell-logo" src="/assets/favicon.svg" alt="" width={size} height={size} />;
}
