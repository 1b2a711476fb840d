create index dues_request_upheld on dues_request (desk) where kind = 'Dispute' and state = 'Granted';
