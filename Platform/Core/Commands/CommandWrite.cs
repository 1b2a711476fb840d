namespace Platform.Core;

/// <summary>
/// The row that records a completed command in the table <c>command</c>, so that a retry is recognised. It is written
/// in the command's own transaction.
/// </summary>
/// <param name="Id">The request id, which is unique for its <paramref name="Actor"/>.</param>
/// <param name="Subject">
/// What the command was about. A request with the same id and another subject is not a retry.
/// </param>
/// <param name="Result">What a retry returns, such as the id of what was created.</param>
/// <param name="Fingerprint">A hash of the request's content. See <see cref="SentContent.Fingerprint"/>.</param>
[method: ExplicitConstructor]
public sealed record CommandWrite(
    string Actor,
    string Id,
    DateTimeOffset At,
    string Subject,
    string Result,
    string? Fingerprint = null
)
{
    public Sql Insert =>
        $"""
            insert into command (actor, id, at, subject, result, fingerprint)
            values ({Actor}, {Id}, {At}, {Subject}, {Result}, {Fingerprint})
            """;

    /// <summary>
    /// Creates the row for the current HTTP request, with a hash of its content that is keyed with the id.
    /// </summary>
    public static CommandWrite ForCurrentRequest(
        string actor,
        string id,
        DateTimeOffset at,
        string subject,
        string result
    ) => new(actor, id, at, subject, result, SentContent.Fingerprint(id));

    /// <summary>
    /// Returns a substitute request id for a creation, from those ids of the new objects that are valid.
    /// </summary>
    public static string CreationId(params string?[] ids) => $"make {string.Join(' ', ids.Where(RequestId.IsValid))}";

    /// <summary>
    /// Returns the SQL that records a creation in its transaction. If the object is created again, as after a failed
    /// upload, retries are compared with the newer request.
    /// </summary>
    public static Sql InsertCreation(string actor, DateTimeOffset at, params string[] ids) =>
        $"""
            {ForCurrentRequest(actor, CreationId(ids), at, "make", "").Insert}
            on conflict (actor, id) do update set fingerprint = excluded.fingerprint
            """;

    /// <summary>Deletes that record, for an object that must leave no trace of who created it.</summary>
    public static Sql DeleteCreation(Sql actor, string id) =>
        $"delete from command where actor = ({actor}) and id = {CreationId(id)}";

    /// <summary>
    /// Returns the SQL that deletes the records of the slides and films that were uploaded for a gathering. They are
    /// stored with the gathering as their actor, so that they name no person.
    /// </summary>
    public static Sql DeleteCreationsIn(string gathering) => $"delete from command where actor = {gathering}";
}
