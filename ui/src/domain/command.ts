// The terminal commands that a browser shows for what it may not do itself. Pure.

/** A command line for this profile. With "=", a name that begins with "-" is not taken for an option. */
export const commandLine = (profile: string, command: string): string =>
  profile === "default" ? `kukuri ${command}` : `kukuri --profile=${profile} ${command}`;
