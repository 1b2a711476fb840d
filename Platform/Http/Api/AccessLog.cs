using Platform.Storage.Journal;

namespace Platform.Http;

/// <summary>
/// Puts a look at named people on record. Routes declare theirs (<see cref="ShowsPeople"/>); this is for work that is no route's answer.
/// </summary>
public sealed class AccessLog(IJournal journal, TimeProvider clock) : IWebFeature
{
    /// <summary>Null: on record. <paramref name="detail"/> holds no name and no text.</summary>
    public Task<Refusal?> NoteAsync(string actor, string action, string subject, string detail) =>
        NoteAsync(actor, action, [subject], detail);

    public async Task<Refusal?> NoteAsync(string actor, string action, IReadOnlyList<string> subjects, string detail)
    {
        var writes = new AuditWrites([
            .. subjects.Select(it => new AuditWrite(clock.Now(), actor, action, it, detail)),
        ]);
        return (subjects.Count == 0 ? Commit.Done : await journal.AppendAsync(writes)) switch
        {
            Commit.Done => null,
            Commit.DiskFull => CommonRefusals.Unrecordable,
            _ => CommonRefusals.Unavailable,
        };
    }
}
