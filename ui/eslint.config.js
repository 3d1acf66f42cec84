// The rules of the code. The folder src/ipc alone may talk to Tauri, and src/components
// imports no screen.
import reactHooks from "eslint-plugin-react-hooks";
import tseslint from "typescript-eslint";

const NO_MARKUP = {
    selector: "JSXAttribute[name.name='dangerouslySetInnerHTML']",
    message: "What others wrote is text, never markup.",
};

// Chromium writes what is typed into a field to its session file, where a deleted message would stay.
const NO_AUTOCOMPLETE = {
    selector: [
        "JSXOpeningElement[name.name=/^(input|textarea)$/]",
        ":not(:has(> JSXAttribute[name.name='type'][value.value=/^(checkbox|radio|range|file)$/]))",
        ":not(:has(> JSXAttribute[name.name='autoComplete'][value.value='off']))",
    ].join(""),
    message: 'Give every field for text autoComplete="off", so that the browser does not store it.',
};

// A new function in each render would be a new query in each render.
const NO_INLINE_READ = {
    selector: "CallExpression[callee.name='useRead'] > :function.arguments:first-child",
    message: "Declare the function that `useRead` calls outside of the component.",
};

// The rule `no-restricted-imports` would miss `import()` and `import.meta.glob`.
const SCREENS = String.raw`/\bscreens\b/`;
const NO_SCREEN = {
    selector: [
        `[source.value=${SCREENS}]`,
        `ImportExpression TemplateElement[value.raw=${SCREENS}]`,
        `CallExpression[callee.object.type='MetaProperty'] Literal[value=${SCREENS}]`,
    ].join(", "),
    message: "A component imports no screen. Move what both need to src/components.",
};

export default tseslint.config(
    {
        ignores: [
            "dist",
            "dist-mock",
            "node_modules",
            "public",
            "src/ipc/bindings.ts",
            "test-results",
        ],
    },
    ...tseslint.configs.strict,
    {
        files: ["**/*.{ts,tsx}"],
        plugins: { "react-hooks": reactHooks },
        rules: {
            "react-hooks/rules-of-hooks": "error",
            "react-hooks/exhaustive-deps": "error",
            "@typescript-eslint/no-explicit-any": "error",
            "@typescript-eslint/no-unused-vars": [
                "error",
                { varsIgnorePattern: "^_", argsIgnorePattern: "^_" },
            ],
            "no-restricted-imports": [
                "error",
                {
                    patterns: [
                        { group: ["@tauri-apps/*"], message: "Only src/ipc talks to Tauri." },
                    ],
                },
            ],
            "no-restricted-syntax": ["error", NO_MARKUP, NO_AUTOCOMPLETE, NO_INLINE_READ],
        },
    },
    { files: ["src/ipc/**"], rules: { "no-restricted-imports": "off" } },
    {
        files: ["src/components/**"],
        rules: {
            "no-restricted-syntax": [
                "error",
                NO_MARKUP,
                NO_AUTOCOMPLETE,
                NO_INLINE_READ,
                NO_SCREEN,
            ],
        },
    },
);
