namespace Modules.Study;

/// <summary>How somebody comes to a thread.</summary>
/// <param name="Officer">They judge what is said there.</param>
internal sealed record ThreadEntry(bool Officer)
{
    /// <summary>The study item that it stands below.</summary>
    public StudyText? Article { get; init; }

    /// <summary>Of the node that a topic is for.</summary>
    public string Path { get; init; } = "";
}

/// <summary>A thread stands below a study item, or is a topic of the forum.</summary>
public sealed class ThreadAccessRules(Readership readers, Topics topics) : IFeature
{
    /// <summary>Null: there is nothing for them.</summary>
    internal async ValueTask<ThreadEntry?> Enter(Actor actor, string id) =>
        RoomId.IsTopic(id) ? await topics.Enter(actor, id)
        : await readers.Enter(actor, id) is { } item ? new ThreadEntry(item.Officer) { Article = item.Text }
        : null;
}
