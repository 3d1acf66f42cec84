//! The program `kukuri-desktop`: one window on one profile.
//!
//! Owns the start and the end of the program. Which database, network and vault its node has is
//! decided in `kukuri-wiring`; what the window shows, in `ui/`.
#![cfg_attr(not(debug_assertions), windows_subsystem = "windows")]

#[cfg_attr(not(target_os = "linux"), path = "activation/none.rs")]
mod activation;
mod alerts;
mod app;
mod chooser;
#[cfg_attr(not(target_os = "linux"), path = "clipboard/none.rs")]
mod clipboard;
mod commands;
mod context;
mod draft_files;
mod dropping;
mod focus;
mod frame;
mod link;
mod login;
mod news;
mod notifier;
#[cfg(target_os = "linux")]
mod painting;
mod person;
#[cfg(target_os = "linux")]
mod portal;
mod previews;
mod screen;
mod tray;

use std::{io, path::PathBuf, process::ExitCode};

use clap::{CommandFactory as _, Parser};
use kukuri_node::{
    Home,
    platform::{self, StopSignals},
};
use kukuri_window::settings::{self, WindowSettings};
use tauri::{
    Manager as _, RunEvent, WebviewUrl, WebviewWindowBuilder, WindowEvent,
    webview::{PermissionKind, PermissionResponse},
};
use tauri_plugin_window_state::StateFlags;

use app::App;
use link::{Link, Named};
use login::AtLogin;

/// The one window.
const WINDOW: &str = "main";

/// Topics, held together by the people in them.
#[derive(Debug, Parser)]
#[command(name = "kukuri-desktop", version)]
struct Args {
    /// Topic to open (it is joined if need be), or link to a topic or an invite (kukuri:...)
    #[arg(value_name = "TOPIC|LINK")]
    named: Option<Named>,
    /// Folder that holds everything of the profile, in place of the user's folders
    #[arg(long, value_name = "DIR", env = "KUKURI_HOME")]
    home: Option<PathBuf>,
    /// Profile to use
    #[arg(
        long,
        value_name = "NAME",
        env = "KUKURI_PROFILE",
        default_value = "default"
    )]
    profile: String,
    /// Log to the terminal as well, for example debug or kukuri=trace
    #[arg(long, value_name = "LEVEL")]
    log: Option<String>,
    /// Set a configuration key
    #[arg(long = "set", value_name = "KEY=VALUE")]
    set: Vec<String>,
    /// Read the link from standard input (for the program itself: a running one is not told of it)
    #[arg(long, hide = true, conflicts_with = "named")]
    link_on_stdin: bool,
    /// Start in the tray, without a window. It needs the setting that keeps kukuri running there
    #[arg(long)]
    in_tray: bool,
    /// Print the manual page (for packagers)
    #[arg(long, hide = true)]
    man: bool,
}

/// How the program was started.
struct Launch {
    /// What the command line names.
    argument: Option<Named>,
    /// Whether the window is hidden at first.
    in_tray: bool,
    #[cfg(unix)]
    activation_token: Option<String>,
    #[cfg(target_os = "linux")]
    portal: portal::Portal,
}

fn main() -> ExitCode {
    platform::make_new_files_private();
    #[cfg(target_os = "linux")]
    painting::choose();
    let mut args = Args::parse();
    if args.man {
        return print_manual();
    }
    let launch = Launch {
        argument: args.named.clone(),
        in_tray: args.in_tray,
        #[cfg(unix)]
        activation_token: link::activation_token(),
        #[cfg(target_os = "linux")]
        portal: portal::Portal::ask(),
    };
    platform::keep_memory_private();
    if args.link_on_stdin {
        args.named = match Link::read(io::stdin()) {
            Ok(link) => Some(Named::Link(link)),
            Err(error) => {
                report(&format!("the link was not read: {error}"));
                return ExitCode::FAILURE;
            }
        };
    }
    let folder = args.home.filter(|folder| !folder.as_os_str().is_empty());
    match Home::locate(folder.as_deref(), &args.profile) {
        Ok(home) => {
            let at_login = AtLogin::new(&home, folder);
            at_login.repair();
            let app = App::new(home, args.set, args.log, args.named, at_login);
            run(app, &launch)
        }
        Err(failure) => {
            let hint = failure.hint.as_deref().unwrap_or_default();
            report(&format!("{failure}\n  do: {hint}"));
            ExitCode::from(2)
        }
    }
}

/// Says why the program ends: on standard error, or in a message box where Windows has given it none.
fn report(error: &str) {
    eprintln!("error: {error}");
    #[cfg(windows)]
    if std::os::windows::io::AsRawHandle::as_raw_handle(&io::stderr()).is_null() {
        rfd::MessageDialog::new()
            .set_title("kukuri")
            .set_level(rfd::MessageLevel::Error)
            .set_description(error)
            .show();
    }
}

fn print_manual() -> ExitCode {
    match clap_mangen::Man::new(Args::command()).render(&mut io::stdout()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            report(&error.to_string());
            ExitCode::FAILURE
        }
    }
}

/// Shows the window until it is closed.
fn run(app: App, launch: &Launch) -> ExitCode {
    let argument = &launch.argument;
    let in_tray = launch.in_tray;
    let runtime = match background() {
        Ok(runtime) => runtime,
        Err(error) => {
            report(&format!("the program has no threads: {error}"));
            return ExitCode::FAILURE;
        }
    };
    // The toolkit leaves a core idle while it loads, and the keys need one. Two starts must wait until this
    // is known to be the only window: one that makes keys, and one that starts again without its link.
    let may_begin = app.home.identity_file().exists() && !matches!(argument, Some(Named::Link(_)));
    let opening = may_begin.then(|| {
        let _entered = runtime.enter();
        app.begin_opening()
    });
    if let Err(why) = check_toolkit() {
        runtime.shutdown_background();
        report(&format!("the window could not be opened: {why}"));
        return ExitCode::FAILURE;
    }
    #[cfg(target_os = "linux")]
    launch.portal.apply();
    tauri::async_runtime::set(runtime.handle().clone());
    let folder = app.home.folder();
    let webview_data = folder.join("webview");
    let size = frame::Size::read(&app.home);
    let text_size = WindowSettings::read(&app.home).text_size;
    let window_state = folder.join("window.json").display().to_string();
    // Another profile is another program to the desktop: each has one window of its own.
    let instance = blake3::hash(folder.as_os_str().as_encoded_bytes()).to_hex();
    let instance = format!("dev.kukuri.desktop.p{}", &instance[..16]);
    #[cfg(target_os = "linux")]
    if let Some(token) = launch.activation_token.as_ref().filter(|_| !in_tray)
        && runtime
            .block_on(activation::forward(&instance, token))
            .is_err()
    {
        // No other window runs, so the token is for this one.
        app.activation.provide(token.clone());
    }
    #[cfg_attr(target_os = "linux", expect(unused_mut))]
    let mut context = context::embedded();
    // Elsewhere a second start finds the first by this name.
    #[cfg(not(target_os = "linux"))]
    context.config_mut().identifier.clone_from(&instance);
    let built = tauri::Builder::default()
        .plugin(
            tauri_plugin_single_instance::Builder::new()
                .dbus_id(instance.clone())
                .callback(|handle, arguments, _| show_again(handle, arguments))
                .build(),
        )
        .plugin(
            tauri_plugin_window_state::Builder::default()
                .with_filename(window_state)
                // In pixels of the screen, which are others at the next start if its scale is.
                // Whether it is there is decided anew at each start.
                .with_state_flags(StateFlags::all() & !StateFlags::SIZE & !StateFlags::VISIBLE)
                .build(),
        )
        .plugin(tauri_plugin_dialog::init())
        .plugin(tauri_plugin_opener::init())
        .manage(app)
        .register_asynchronous_uri_scheme_protocol(previews::SCHEME, |context, request, responder| {
            previews::serve(context.app_handle().clone(), request, responder);
        })
        .invoke_handler(tauri::generate_handler![
            commands::devices::accept_pairing,
            commands::files::attach_chosen,
            commands::files::attach_dropped,
            commands::devices::backups,
            commands::devices::cancel_setup,
            commands::change_settings,
            commands::check_cause,
            commands::check_device,
            commands::devices::choose_file,
            commands::files::choose_photo,
            commands::files::set_photo,
            commands::close_window,
            commands::delete_at_close,
            commands::files::detach,
            commands::devices::erase_profile,
            commands::export_key,
            commands::members::find_secret,
            commands::finish_first_start,
            commands::get_peer_count,
            commands::import_key,
            commands::init_dht_discovery,
            commands::init_p2p,
            commands::keep_keys_in_file,
            commands::devices::move_owner_key,
            commands::devices::open_backup,
            commands::open_data_folder,
            commands::files::open_file,
            commands::open_link,
            commands::open_log_folder,
            commands::devices::owner_keys,
            commands::devices::pair_again,
            commands::files::paste_picture,
            commands::files::play_draft,
            commands::files::play_file,
            commands::files::post_files,
            commands::requests::request,
            commands::devices::restore_backup,
            commands::members::rotate_topic_secret,
            commands::files::save_file,
            commands::files::save_files,
            commands::members::save_invite,
            commands::settings,
            commands::devices::setup_progress,
            commands::devices::start_over,
            commands::subscribe,
            commands::members::take_dropped,
            commands::members::take_link,
            commands::unlock,
            commands::devices::use_owner_key,
        ])
        .manage(focus::Focus::default())
        .on_window_event(|window, event| window.state::<focus::Focus>().on_event(event))
        .setup(move |app| {
            let handle = app.handle().clone();
            let opened = tauri::async_runtime::spawn(async move {
                handle.state::<App>().open_ahead(opening).await;
            });
            let window = WebviewWindowBuilder::new(app, WINDOW, WebviewUrl::App("index.html".into()))
                .title("kukuri")
                .visible(!in_tray)
                .inner_size(size.width, size.height)
                .min_inner_size(frame::LEAST.width, frame::LEAST.height)
                // The page says which topic is open, and who was named.
                .on_document_title_changed(frame::name)
                .data_directory(webview_data)
                // WebView2 would keep what is typed into fields, such as tickets, and suggest it.
                .general_autofill_enabled(false)
                // For voice messages. WebKitGTK has no question, and would refuse. WebView2 would keep a
                // "Block" with no way to take it back; Windows has a switch of its own.
                .on_permission_request(|_, kind| match kind {
                    PermissionKind::Microphone if !cfg!(target_os = "macos") => PermissionResponse::Allow,
                    _ => PermissionResponse::Default,
                })
                // Nothing but the app itself is ever shown in the window.
                .on_navigation(|url| url.scheme() == "tauri" || url.host_str() == Some("tauri.localhost"))
                .build()?;
            if text_size != settings::TEXT_SIZE {
                frame::zoom(&window, text_size);
            }
            app.state::<App>().activation.present(&window);
            end_on_signal(app.handle().clone());
            tauri::async_runtime::spawn(screen::keep_icon(app.handle().clone()));
            tauri::async_runtime::spawn(screen::keep_alerts(app.handle().clone()));
            #[cfg(target_os = "linux")]
            tauri::async_runtime::spawn(accept_tokens(app.handle().clone(), instance));
            if in_tray {
                // Opening can fail before the window exists, so this starts only now.
                let handle = app.handle().clone();
                tauri::async_runtime::spawn(async move {
                    // After a panic the profile is closed, and the window says so.
                    let _ = opened.await;
                    screen::stay_away(&handle).await;
                });
            }
            Ok(())
        })
        .build(context);
    // A program that runs already would have got the link, and this one would have ended.
    #[cfg(unix)]
    if let (Ok(_), Some(Named::Link(link))) = (&built, argument) {
        let Err(error) = link.leave_arguments(launch.activation_token.as_deref());
        eprintln!("warn: other users of this machine can see the link: {error}");
    }
    match built {
        Ok(app) => {
            let handle = app.handle().clone();
            let code = app.run_return(on_event);
            handle.state::<App>().finish_erasure();
            if handle.state::<App>().starts_over()
                && let Err(error) = start_again()
            {
                report(&format!(
                    "the profile is erased, but kukuri did not start again: {error}"
                ));
                return ExitCode::FAILURE;
            }
            ExitCode::from(u8::try_from(code).unwrap_or(1))
        }
        Err(error) => {
            report(&format!("the window could not be opened: {error}"));
            ExitCode::FAILURE
        }
    }
}

/// Starts this program again with its window, on the same profile.
fn start_again() -> io::Result<()> {
    let arguments = std::env::args_os().skip(1);
    let mut command = std::process::Command::new(login::program()?);
    command.args(arguments.filter(|word| word != login::IN_TRAY && word != link::ON_STDIN));
    #[cfg(unix)]
    return Err(std::os::unix::process::CommandExt::exec(&mut command));
    #[cfg(not(unix))]
    command.spawn().map(drop)
}

/// Accepts the activation tokens of later starts until the program ends.
#[cfg(target_os = "linux")]
async fn accept_tokens(handle: tauri::AppHandle, instance: String) {
    match handle.state::<App>().activation.serve(&instance).await {
        Ok(_connection) => std::future::pending().await,
        Err(error) => tracing::debug!(%error, "there is no bus for activation tokens"),
    }
}

/// Where the node works: thousands of new posts a second must not hold up what somebody types.
fn background() -> std::io::Result<tokio::runtime::Runtime> {
    tokio::runtime::Builder::new_multi_thread()
        .enable_all()
        .on_thread_start(platform::work_in_background)
        .build()
}

/// How long the cursor of a text field takes to go out and come back: it is out for the second half,
/// and each key lights it again.
#[cfg(target_os = "linux")]
const CURSOR_BLINK_MS: i32 = 4 * 24 * 60 * 60 * 1_000;

/// Whether there is a screen to open a window on. The toolkit would end the program otherwise.
#[cfg(target_os = "linux")]
fn check_toolkit() -> Result<(), &'static str> {
    use gtk::prelude::GtkSettingsExt as _;
    gtk::init().map_err(|_| {
        "there is no screen here\n  \
         do: start it in a desktop session; in a terminal, kukuri join TOPIC does the same"
    })?;
    // The toolkit's own fields stop blinking after ten seconds, those of the web view never do:
    // left in the composer, the cursor would have the window drawn anew twice a second for ever.
    // Told not to blink at all, WebKitGTK (2.50) asks anew in every frame whether it still may not,
    // which costs as much; so it blinks once in days.
    if let Some(settings) = gtk::Settings::default() {
        settings.set_gtk_cursor_blink(true);
        settings.set_gtk_cursor_blink_time(CURSOR_BLINK_MS);
    }
    Ok(())
}

/// Whether there is a web view. Without one, Tauri would panic while the node runs.
#[cfg(not(target_os = "linux"))]
fn check_toolkit() -> Result<(), &'static str> {
    if cfg!(windows) && tauri::webview_version().is_err() {
        Err("Microsoft's WebView2 Runtime is not installed\n  \
             do: install it, or use kukuri in your browser: kukuri web --open")
    } else {
        Ok(())
    }
}

/// The node ends before the program does.
fn on_event(handle: &tauri::AppHandle, event: RunEvent) {
    if let RunEvent::WindowEvent {
        event: WindowEvent::CloseRequested { ref api, .. },
        ..
    } = event
    {
        screen::keep_size(handle);
        api.prevent_close();
        tauri::async_runtime::spawn(screen::request_close(handle.clone()));
    }
    if let RunEvent::WindowEvent {
        event: WindowEvent::DragDrop(ref drag),
        ..
    } = event
    {
        dropping::on_event(handle, drag);
    }
    // When its user signs out, Windows ends the program after this event, without a request before it.
    if cfg!(windows) && matches!(event, RunEvent::Exit) {
        tauri::async_runtime::block_on(handle.state::<App>().close());
    }
    if let RunEvent::ExitRequested { api, code, .. } = event
        && code.is_none()
    {
        api.prevent_exit();
        let handle = handle.clone();
        tauri::async_runtime::spawn(async move {
            handle.state::<App>().close().await;
            handle.exit(0);
        });
    }
}

/// The program was started once more: its one window comes to the front, with what was named.
fn show_again(handle: &tauri::AppHandle, arguments: Vec<String>) {
    // The second program has refused wrong arguments itself.
    let args = Args::try_parse_from(arguments).ok();
    if args.as_ref().is_none_or(|args| !args.in_tray) {
        screen::show(handle);
    }
    if let Some(named) = args.and_then(|args| args.named) {
        let handle = handle.clone();
        tauri::async_runtime::spawn(async move { handle.state::<App>().open_named(named).await });
    }
}

/// SIGTERM and Ctrl-C end the program as closing its window does.
fn end_on_signal(handle: tauri::AppHandle) {
    tauri::async_runtime::spawn(async move {
        match StopSignals::listen() {
            Ok(mut signals) => _ = signals.next().await,
            Err(error) => return tracing::warn!(%error, "failed to listen to signals"),
        }
        screen::end(&handle).await;
    });
}
