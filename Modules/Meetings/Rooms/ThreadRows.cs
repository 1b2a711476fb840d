using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The changes that other areas make to logs.</summary>
public static class ThreadRows
{
    /// <summary>The first entry of a new log.</summary>
    public static Sql Begin(string id, Entry opening, string author, DateTimeOffset now) =>
        $"""
            insert into message (gathering, seq, kind, at, author, client_id, body)
            values ({id}, {opening.Seq}, {opening.Kind}, {now}, {author}, {opening.ClientId},
                {EntryBody.Write(opening)})
            """;

    public static Sql Create(string id, long head, long fence, DateTimeOffset at) =>
        $"insert into study_thread (id, head, fence, at) values ({id}, {head}, {fence}, {at})";

    /// <summary>Makes the caller the thread's only writer, and returns its head and the new fence.</summary>
    public static Sql Take(string id, DateTimeOffset now) =>
        $"{Create(id, 0, 1, now)} on conflict (id) do update set fence = study_thread.fence + 1 returning head, fence";

    /// <summary>Notes the item that a gathering studies.</summary>
    public static Sql Link(string gathering, string item) =>
        $"insert into study_gathering (gathering, item) values ({gathering}, {item})";
}
