namespace Modules.Supervision;

/// <summary>Opens a branch's year for reading, as a look at that year.</summary>
internal sealed class YearEndAccessLog(YearEndAccess access, Showing showing) : IWebFeature
{
    public async Task<(Refusal? Refusal, OpenYear? Year)> Open(Actor actor, string node, int? year)
    {
        var (refusal, open) = await access.OpenFiles(actor, node, year);
        showing.LogAccessTo([node], $"{open?.Year}");
        return (refusal, open);
    }
}
