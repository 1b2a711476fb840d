-- A write happens only where the version is still the one that the grain has read: no row comes back otherwise, and
-- the grain drops itself and reads again. Orleans's own hashes and numbers of keys are not needed, for all keys are text.
insert into orleansquery (querykey, querytext) values
('WriteToStorageKey', '
insert into orleans_state (grain, state, service, payload, version)
values (@GrainIdExtensionString, @GrainTypeString, @ServiceId, @PayloadBinary, 1)
on conflict (grain, state, service) do update set payload = excluded.payload, version = orleans_state.version + 1
where orleans_state.version = @GrainStateVersion
returning version as "NewGrainStateVersion"
'),
('ReadFromStorageKey', '
select payload as "PayloadBinary", version as "Version"
from orleans_state
where grain = @GrainIdExtensionString and state = @GrainTypeString and service = @ServiceId
'),
('ClearStorageKey', '
update orleans_state set payload = null, version = version + 1
where grain = @GrainIdExtensionString and state = @GrainTypeString and service = @ServiceId and version = @GrainStateVersion
returning version as "NewGrainStateVersion"
');
