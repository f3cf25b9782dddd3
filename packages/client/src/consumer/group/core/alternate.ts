/** Takes from two sources in turn, so that neither starves the other. An empty source loses its turn. */
export function alternate<Work>(one: () => Work | undefined, other: () => Work | undefined): () => Work | undefined {
  let [first, second] = [one, other];
  return () => {
    const work = first();
    if (work === undefined) return second();
    [first, second] = [second, first];
    return work;
  };
}
