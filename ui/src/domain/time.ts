// Times, days and durations as people read them. Pure but for the system's time zone and region.
import type { Language } from "../ipc/bindings";

const locales: Record<Language, string> = { en: "en-GB", ja: "ja-JP" };
const formats = new Map<string, Intl.DateTimeFormat>();

/** Adopts the browser's formats if it names a region of English, such as "7:00 PM" for `en-US`. */
export function setRegion(browserLanguage: string): void {
  locales.en = /^en-[a-z]{2}\b/i.exec(browserLanguage)?.[0] ?? "en-GB";
}

/**
 * A formatter is slow to make, and would stay in the time zone in which it was made. So it works in
 * UTC, and gets the local time from `Date`, which follows the system.
 */
function format(at: number, language: Language, options: Intl.DateTimeFormatOptions): string {
  const key = locales[language] + JSON.stringify(options);
  let made = formats.get(key);
  if (made === undefined) {
    made = new Intl.DateTimeFormat(locales[language], { ...options, timeZone: "UTC" });
    formats.set(key, made);
  }
  return made.format(at - new Date(at).getTimezoneOffset() * 60_000);
}

/** "09:41" or "9:41 AM" by the region, and "9:41" in Japanese. */
export function clock(at: number, language: Language): string {
  return format(at, language, { timeStyle: "short" });
}

/** The same with seconds: "18:20:04". */
export function clockWithSeconds(at: number, language: Language): string {
  return format(at, language, { timeStyle: "medium" });
}

/** The same with milliseconds: "18:20:04.207" or "6:20:04.207 PM". */
export function clockWithMs(at: number, language: Language): string {
  const ms = String(new Date(at).getMilliseconds()).padStart(3, "0");
  // "PM" may follow the seconds.
  return clockWithSeconds(at, language).replace(/\d(?=\D*$)/, (digit) => `${digit}.${ms}`);
}

/** The local day as one number that grows with time. */
export function dayOf(at: number): number {
  const date = new Date(at);
  return date.getFullYear() * 10_000 + (date.getMonth() + 1) * 100 + date.getDate();
}

/** "Thursday, 14 May" and "5 月 14 日（木）"; with the year if it is another one. */
export function dayName(at: number, now: number, language: Language): string {
  const date = new Date(at);
  const isThisYear = date.getFullYear() === new Date(now).getFullYear();
  if (language === "ja") {
    const weekday = format(at, "ja", { weekday: "short" });
    const year = isThisYear ? "" : `${String(date.getFullYear())} 年 `;
    return `${year}${String(date.getMonth() + 1)} 月 ${String(date.getDate())} 日（${weekday}）`;
  }
  const weekday = format(at, "en", { weekday: "long" });
  const year: Intl.DateTimeFormatOptions = isThisYear ? {} : { year: "numeric" };
  const day = format(at, "en", { day: "numeric", month: "long", ...year });
  return `${weekday}, ${day}`;
}

/** "14 May" and "5月14日". */
export function shortDay(at: number, now: number, language: Language): string {
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  const year: Intl.DateTimeFormatOptions = isThisYear ? {} : { year: "numeric" };
  return format(at, language, { day: "numeric", month: "short", ...year });
}

/** "December" and "12月"; with the year if it is another one. */
export function monthName(at: number, now: number, language: Language): string {
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  const year: Intl.DateTimeFormatOptions = isThisYear ? {} : { year: "numeric" };
  return format(at, language, { month: "long", ...year });
}

/** For a row of the list: "16:41" today, "Thu" and "木曜日" within a week, otherwise the date. */
export function listTime(at: number, now: number, language: Language): string {
  if (dayOf(at) === dayOf(now)) return clock(at, language);
  if (Math.abs(now - at) >= WEEK_MS) return shortDay(at, now, language);
  return format(at, language, { weekday: language === "ja" ? "long" : "short" });
}

/** "16:41" today, otherwise "14 May 16:41". */
export function dayAndTime(at: number, now: number, language: Language): string {
  const time = clock(at, language);
  return dayOf(at) === dayOf(now) ? time : `${shortDay(at, now, language)} ${time}`;
}

/** The whole of a time, for a tooltip. */
export function fullTime(at: number, language: Language): string {
  return format(at, language, { dateStyle: "full", timeStyle: "medium" });
}

/** "0.6 ms", "18 ms", "1.4 s": one decimal under 10 ms, then whole ms, from one second in s. */
export function duration(ms: number): string {
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  if (ms < 1000) return `${String(Math.round(ms))} ms`;
  return seconds(ms);
}

/** "7.9 s" */
export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}

/** By how much two clocks differ, in whichever direction: "12 s", "58 min", "9 h", "2 days". */
export function span(ms: number): string {
  const time = Math.floor(Math.abs(ms) / 1000);
  if (time < 90) return `${String(time)} s`;
  if (time < 5400) return `${String(Math.floor(time / 60))} min`;
  if (time < 172_800) return `${String(Math.floor(time / 3600))} h`;
  return `${grouped(Math.floor(time / 86_400))} days`;
}

/** "18,204" */
export function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ",");
}

/** A time as sentences need it, days around now by their weekday. */
export type Moment = {
  isToday: boolean;
  /** "Sunday" within a week, otherwise as `date`. */
  day: string;
  /** "2 May" and "5月2日". */
  date: string;
  /** "09:44" */
  clock: string;
  /** "Friday, 15 May, 09:44" and "5月15日（金）9:44" */
  full: string;
};

const WEEK_MS = 6 * 86_400_000;

export function moment(at: number, now: number, language: Language): Moment {
  const date = shortDay(at, now, language);
  const isNear = Math.abs(at - now) < WEEK_MS;
  const weekday = (width: "long" | "short") => format(at, language, { weekday: width });
  const time = clock(at, language);
  return {
    isToday: dayOf(at) === dayOf(now),
    day: isNear ? weekday("long") : date,
    date,
    clock: time,
    full:
      language === "ja"
        ? `${date}（${weekday("short")}）${time}`
        : `${dayName(at, now, language)}, ${time}`,
  };
}

/** Whole days from then until now. */
export const daysSince = (at: number, now: number): number =>
  Math.max(0, Math.floor((now - at) / 86_400_000));
