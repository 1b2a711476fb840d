-- A paused webhook keeps its calls. Where some were dropped, one call `events.missed` names the time from `at` to `until`.
create index webhook_call_webhook on webhook_call (webhook, at);
