// Sets the theme before the first paint. It runs alone, before everything else, so that the wrong
// theme never shows; the settings page writes what it reads.
(function () {
  var dark = window.matchMedia("(prefers-color-scheme: dark)");
  function show() {
    var wanted = null;
    try {
      wanted = localStorage.getItem("kukuri.theme");
    } catch (_) {
      // Without storage the theme of the system holds.
    }
    var isDark = wanted === "dark" || (wanted !== "light" && dark.matches);
    document.documentElement.dataset.theme = isDark ? "dark" : "light";
    // A phone's bars take the colour of --surface.
    var bars = document.querySelector("meta[name=theme-color]");
    if (bars) bars.content = isDark ? "#161d23" : "#fbfbf9";
  }
  dark.addEventListener("change", show);
  window.addEventListener("kukuri:theme", show);
  show();
  // A browser fetches its own scripts beside the large one, not after it. The build names them.
  var scripts = document.currentScript.dataset.browser;
  if (scripts && !("__TAURI_INTERNALS__" in window)) {
    scripts.split(" ").forEach(function (address) {
      var link = document.createElement("link");
      link.rel = "modulepreload";
      link.href = address;
      document.head.append(link);
    });
  }
  // The engine loads the time zone now, while it waits for the large script.
  new Date().getHours();
})();
