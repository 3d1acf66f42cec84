// Text for comparing: letters of full and half width are the same, and so are large and small ones.
export const folded = (text: string): string => text.normalize("NFKC").toLowerCase();
