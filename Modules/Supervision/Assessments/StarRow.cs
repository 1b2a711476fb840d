namespace Modules.Supervision;

/// <summary>One change of an organisation's stars.</summary>
[method: ExplicitConstructor]
internal sealed record StarRow(long Version, int Stars, string Period, string? Finding, DateTimeOffset At)
{
    /// <summary>The earliest first.</summary>
    public static Sql Get(string node) =>
        $"select version, stars, period, finding, at from star where node = {node} order by version";
}
