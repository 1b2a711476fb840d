namespace Platform.Storage.Journal;

/// <summary>Audit entries that go with no other fact, such as a look at a named list.</summary>
public sealed record AuditWrites(IReadOnlyList<AuditWrite> Entries) : WriteBatch
{
    public override void Write(RowWriter writer) => writer.Write(Entries);
}

/// <summary>Who did what to whom and when.</summary>
/// <param name="Action">
/// Its kind, a dot, the action. Each feature has a class for its own, called <c>…Audit</c>.
/// </param>
/// <param name="Detail">Ids and rule names only, never message text.</param>
public sealed record AuditWrite(DateTimeOffset At, string Actor, string Action, string Subject, string Detail)
{
    // PostgreSQL cannot hold U+0000. It is replaced before the entry is hashed, so that the chain fits what is stored.
    public string Subject { get; init; } = Subject.Replace('\0', '\uFFFD');
    public string Detail { get; init; } = Detail.Replace('\0', '\uFFFD');
}
