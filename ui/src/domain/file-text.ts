// The text of a file that the user has chosen or dropped.

/** Reads UTF-8, or UTF-16 after a byte-order mark. `Blob.text` would read only UTF-8. */
export function textOfFile(file: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => {
      resolve(reader.result as string);
    };
    reader.onerror = () => {
      reject(reader.error ?? new Error("the file cannot be read"));
    };
    reader.readAsText(file);
  });
}
