// The kind of screen that shows the page. Only a browser sets it: the window is never a phone,
// however far its text is enlarged.
import { create } from "zustand";

/** Below this width one page fills the screen. */
export const PHONE = 600;

type Device = {
  isPhone: boolean;
  /** The main pointer is a finger, and the keyboard is on the screen. */
  isTouch: boolean;
};

export const useDevice = create<Device>(() => ({ isPhone: false, isTouch: false }));

export const isPhone = (): boolean => useDevice.getState().isPhone;
export const isTouch = (): boolean => useDevice.getState().isTouch;
export const useIsPhone = (): boolean => useDevice((device) => device.isPhone);
export const useIsTouch = (): boolean => useDevice((device) => device.isTouch);

/** Whether menus and popovers rise from the bottom as sheets. */
export const useHasSheets = (): boolean => useDevice((device) => device.isPhone || device.isTouch);

/** Whether the page runs as an installed app. Some iPhones say so only in a property of their own. */
export const isInstalled = (): boolean =>
  (navigator as { standalone?: boolean }).standalone === true ||
  matchMedia("(display-mode: standalone)").matches;
