using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace Grains.Gatherings;

/// <summary>
/// Connects rooms to the full-text search index. It notes which rooms have committed new text, for the indexing job of
/// this process, and builds the SQL that removes a message from the index.
/// </summary>
public static class SearchUpdates
{
    /// <summary>An index row's id is its time in ms, then this many bits made from its room (place) and seq.</summary>
    public const int PlaceBits = 16;

    private static readonly ConditionalWeakTable<HubDatabase, ConcurrentDictionary<string, bool>> Changed = [];

    /// <summary>The rooms in this process that have text which is not indexed yet.</summary>
    public static ConcurrentDictionary<string, bool> ChangedRooms(HubDatabase database) =>
        Changed.GetOrCreateValue(database);

    /// <summary>Whether the kind is indexed. The Opened entry stands for the meeting's topic.</summary>
    public static bool IsSearchable(EntryKind kind) =>
        kind is EntryKind.Message or EntryKind.Question or EntryKind.Decision or EntryKind.Opened;

    /// <summary>The journal's thread calls this after each commit of a room.</summary>
    internal static void OnCommitted(HubDatabase database, string room, IReadOnlyList<Entry> entries)
    {
        for (var i = 0; i < entries.Count; i++)
        {
            // An edit, or a removal by the author (TakenBack), changes text that is already indexed.
            if (
                IsSearchable(entries[i].Kind)
                || entries[i].Kind == EntryKind.Edited
                || entries[i].TakenBack is not null
            )
            {
                ChangedRooms(database)[room] = true;
                return;
            }
        }
    }

    /// <summary>
    /// Deletes a message's search keys, from which its text could be pieced together. The range spans two milliseconds,
    /// because a colliding id is incremented and may carry into the next.
    /// </summary>
    public static Sql Erase(string room, long seq, DateTimeOffset at) =>
        $"""
            delete from search_text where place = {room} and seq = {seq}
              and id >= {at.Ms() << PlaceBits} and id < {(at.Ms() + 2) << PlaceBits}
            """;
}
