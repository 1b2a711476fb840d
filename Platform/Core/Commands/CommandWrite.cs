using Dapper;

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

    /// <summary>Creates the row for the current request, with the fingerprint of its content.</summary>
    public static CommandWrite Sent(string actor, string id, DateTimeOffset at, string subject, string result) =>
        new(actor, id, at, subject, result, SentContent.Fingerprint(id));

    /// <summary>Returns a substitute request id for a command that has only the id of what it creates.</summary>
    public static string Making(params string?[] ids) => $"make {string.Join(' ', ids.Where(RequestId.IsValid))}";

    /// <summary>Returns the SQL that records such a command, for the transaction that creates the object.</summary>
    public static Sql Made(string actor, DateTimeOffset at, params string[] ids) =>
        $"""
            {Sent(actor, Making(ids), at, "make", "").Insert}
            on conflict (actor, id) do update set fingerprint = excluded.fingerprint
            """;

    /// <summary>Deletes that record, for an object that must leave no trace of who created it.</summary>
    public static Sql ForgetMade(Sql actor, string id) =>
        $"delete from command where actor = ({actor}) and id = {Making(id)}";

    /// <summary>
    /// Returns the SQL that deletes the records of a gathering's slides and films. Their actor is the gathering, so
    /// that they name no person.
    /// </summary>
    public static Sql ForgetMadeIn(string gathering) => $"delete from command where actor = {gathering}";
}
