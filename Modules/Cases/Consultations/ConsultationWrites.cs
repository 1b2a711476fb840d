using System.Text.Json;
using System.Text.Json.Serialization;
using Grains.Gatherings;
using Platform.Storage.Journal;

namespace Modules.Cases;

/// <summary>
/// Facts of one consultation. Written only where the stored row still has the fence of <see cref="Row"/> and <see cref="Head"/>;
/// the head then advances by the number of entries and the row becomes this one.
/// </summary>
internal sealed record ConsultationWrites(Consultation Row, long Head) : WriteBatch
{
    public IReadOnlyList<ConsultationEntry> Entries { get; init; } = [];
    public IReadOnlyList<ReadMark> Marks { get; init; } = [];
    public IReadOnlyList<AuditWrite> Audit { get; init; } = [];
    public IReadOnlyList<(string Member, DateTimeOffset At)> Alerts { get; init; } = [];

    public override string Sequence => Row.Id;

    public override int Growth => Entries.Count;

    public override void Check() => CheckDense(Entries, Head, static entry => entry.Seq);

    public override void Write(RowWriter writer)
    {
        // Changes nothing where another activation owns the consultation.
        writer.Write(
            Sql.Must(
                $"""
                update consultation set head = {Head + Entries.Count}, state = {Row.State}, officer = {Row.Officer},
                    officer_name = {Row.OfficerName},
                    waiting_since = {Row.WaitingSince}, first_reply_at = {Row.FirstReplyAt},
                    closed_at = {Row.ClosedAt},
                        helped = {Row.Helped},
                    taken_at = {Row.TakenAt}, stage = {Row.Stage}, wakes_at = {Row.WakesAt}, above = {Row.Above}
                where id = {Row.Id} and fence = {Row.Fence} and head = {Head}
                """
            )
        );
        foreach (var entry in Entries)
        {
            writer.Write(
                Sql.Must(
                    $"""
                    insert into consultation_entry (consultation, seq, kind, at, author, client_id, body)
                    values ({Row.Id}, {entry.Seq}, {entry.Kind}, {entry.At}, {entry.Author}, {entry.ClientId},
                        {ConsultationBody.Write(entry)})
                    """
                )
            );
        }

        foreach (var (member, at) in Alerts)
        {
            var line = $"{Row.Id}/{at.ToUnixTimeMilliseconds()}";
            writer.Write(Sql.May(InboxLines.AddFor(member, line, Urgency.Soon, Row.Id, at)));
        }

        if (
            Entries.LastOrDefault(entry => entry.Kind == ConsultationEntryKind.Message && entry.Author != Row.Member) is
            { } reply
        )
        {
            writer.Write(Sql.May(Notification.Reply(Row.Member, Row.Id, reply.At)));
        }

        if (Entries.Count > 0 && Row.WaitingSince is null)
        {
            // No officer's phone rings any more for what has been answered or closed.
            writer.Write(Sql.May(InboxLines.Silence($"place = {Row.Id} and member <> {Row.Member}")));
        }

        foreach (var mark in Marks)
        {
            // Who has not come to the last entry may still miss the answer.
            if (mark.Seq >= Head)
            {
                writer.Write(Sql.May(Notification.Seen(mark.Member, Row.Id, mark.At)));
            }

            writer.Write(
                Sql.Must(
                    $"""
                    insert into consultation_mark (consultation, member, seq, at)
                        values ({Row.Id}, {mark.Member}, {mark.Seq}, {mark.At})
                    on conflict (consultation, member) do update set seq = excluded.seq, at = excluded.at
                    """
                )
            );
        }

        writer.Write(Audit);
    }
}

/// <summary>
/// The fields of an entry that no query asks for, as one JSON text. Names are stored: never rename one.
/// </summary>
internal sealed record ConsultationBody(
    string AuthorName,
    string? Subject,
    string? SubjectName,
    string? Text,
    PictureRef? Picture,
    long? Value,
    FileRef? File = null
)
{
    public static string Write(ConsultationEntry entry) =>
        JsonSerializer.Serialize(
            new ConsultationBody(
                entry.AuthorName,
                entry.Subject,
                entry.SubjectName,
                entry.Text,
                entry.Picture,
                entry.Value,
                entry.File
            ),
            ConsultationJson.Compact.ConsultationBody
        );

    public static ConsultationBody Read(string json) =>
        JsonSerializer.Deserialize(json, ConsultationJson.Compact.ConsultationBody)!;
}

[JsonSerializable(typeof(ConsultationBody))]
internal sealed partial class ConsultationJson : JsonSerializerContext
{
    public static ConsultationJson Compact { get; } = new(new JsonSerializerOptions(StoredJson.Compact.Options));
}
