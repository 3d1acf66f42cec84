//! The page's way to the requests of the control socket. The request table says which it may make.

use kukuri_bridge::requests;
use kukuri_node::client::FrontEnd;
use serde_json::Value;
use tauri::State;

use super::Answer;
use crate::app::App;

/// Makes a request with the method and parameters of the control socket.
#[tauri::command]
pub async fn request(app: State<'_, App>, method: String, params: Value) -> Answer<Value> {
    let request = requests::parse(&method, params)?;
    let client = app.client().await?;
    Ok(client.call_as(FrontEnd::Window, request).await?)
}
