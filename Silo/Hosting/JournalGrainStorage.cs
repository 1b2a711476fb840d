using System.Globalization;
using System.Text.Json;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Storage;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Silo.Hosting;

/// <summary>
/// Stores grains' own states through the journal, so that many share one commit. Orleans's ADO.NET provider commits
/// each on a connection of its own, and on SQLite that empties the page cache of every other connection.
/// </summary>
/// <remarks>A state is plain JSON without names of types, so a type that is renamed finds its rows again.</remarks>
internal sealed class JournalGrainStorage(
    CommandRunner commands,
    HubDatabase database,
    IOptions<ClusterOptions> cluster
) : IGrainStorage
{
    /// <summary>Changes no row unless the stored version is the one that the grain has read.</summary>
    private static readonly RowStatement Store = new(
        """
        insert into orleans_state (grain, state, service, payload, version) values ($1, $2, $3, cast($4 as blob), $5)
        on conflict (grain, state, service) do update set payload = excluded.payload, version = excluded.version
        where orleans_state.version = excluded.version - 1
        """,
        """
        insert into orleans_state (grain, state, service, payload, version)
        select grain, state, service, convert_to(json, 'UTF8'), version
        from unnest($1, $2, $3, $4, $5) as f (grain, state, service, json, version)
        on conflict (grain, state, service) do update set payload = excluded.payload, version = excluded.version
        where orleans_state.version = excluded.version - 1
        """,
        must: true
    );

    private readonly string _service = cluster.Value.ServiceId;

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var (payload, version) = await database.First<(byte[]?, long)>(
            $"""
            select payload, version from orleans_state
            where grain = {grainId.Key.ToString()} and state = {stateName} and service = {_service}
            """
        );
        (grainState.ETag, grainState.RecordExists) = (ETagOf(version), payload is [_, ..]);
        grainState.State = grainState.RecordExists
            ? JsonSerializer.Deserialize<T>(payload)!
            : Activator.CreateInstance<T>();
    }

    public Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
        StoreAsync(stateName, grainId, grainState, JsonSerializer.Serialize(grainState.State));

    // The row stays, so that its version still turns an older activation away.
    public async Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        await StoreAsync(stateName, grainId, grainState, json: "");
        grainState.State = Activator.CreateInstance<T>();
    }

    private async Task StoreAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState, string json)
    {
        var version = long.Parse(grainState.ETag ?? "0", CultureInfo.InvariantCulture) + 1;
        var row = new Changes().Row(Store, grainId.Key.ToString(), stateName, _service, json, version);
        if (await commands.Run(row) is { } refusal)
        {
            throw refusal == CommonRefusals.Overtaken
                ? new InconsistentStateException($"Another activation has changed the state {stateName}.")
                : new StateNotStoredException(refusal);
        }

        (grainState.ETag, grainState.RecordExists) = (ETagOf(version), json.Length > 0);
    }

    private static string ETagOf(long version) => version.ToString(CultureInfo.InvariantCulture);
}
