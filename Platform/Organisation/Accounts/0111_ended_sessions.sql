-- Sessions that were deleted lately, by any program. noticed_at is when the clock first saw the row, which then stays a minute.
create index ended_session_noticed on ended_session (noticed_at);
