namespace Platform.Core;

/// <summary>Something that an operator has to put right: what it is, and what to do.</summary>
/// <param name="Key">The same for as long as it is the same trouble.</param>
/// <param name="Page">Where it is dealt with, such as <c>/admin/channels</c>.</param>
/// <param name="Rings">Operators' phones ring for it, once. Otherwise it only stands on 概况.</param>
public sealed record Trouble(string Key, string Zh, string En, string Page, bool Rings = true);

/// <summary>A feature that can be in trouble. It is asked twice a minute, so it calls nothing outside.</summary>
public interface IWatch
{
    Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation);
}
