// What is told of a topic while something of it is read. What was read is as of some moment before,
// and must not replace what was told since.
export function listening<Told>() {
  const readers = new Set<{ topic: string; told: Told[] }>();
  return {
    /** What `read` comes to, and what was told meanwhile, in its order. */
    during: async <T>(topic: string, read: () => Promise<T>): Promise<[T, Told[]]> => {
      const reader = { topic, told: [] };
      readers.add(reader);
      try {
        return [await read(), reader.told];
      } finally {
        readers.delete(reader);
      }
    },
    record: (topic: string, told: Told) => {
      for (const reader of readers) if (reader.topic === topic) reader.told.push(told);
    },
  };
}
