namespace Modules.Meetings;

/// <summary>Published articles, which search finds beside what is said in rooms.</summary>
public interface ISearchSource
{
    /// <summary>The articles that changed after this position, in the order of their changes.</summary>
    Task<ChangedArticle[]> Changed(long after, int count, CancellationToken cancellation);

    /// <summary>The articles among these places that the member may read, by id.</summary>
    Task<Dictionary<string, ReadableArticle>> Readable(Actor actor, string[] places, CancellationToken cancellation);

    /// <summary>The plain text of articles, by id.</summary>
    Task<Dictionary<string, string>> Texts(string[] articles, CancellationToken cancellation);
}

/// <param name="Text">Its title and its body, without markup.</param>
public sealed record ChangedArticle(string Id, long Position, DateTimeOffset At, string Text);

/// <param name="At">When it first appears.</param>
public sealed record ReadableArticle(string Title, string Publisher, DateTimeOffset At);
