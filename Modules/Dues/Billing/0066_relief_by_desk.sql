create index dues_request_relief on dues_request (desk, until) where kind = 'Relief';
