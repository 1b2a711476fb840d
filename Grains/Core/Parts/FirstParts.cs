using Storage;

namespace Grains.Core;

/// <summary>A new hub begins with what every branch needs, however its first organisation is founded.</summary>
public static class FirstParts
{
    private static readonly OptionalPart[] Off =
    [
        OptionalPart.Services,
        OptionalPart.Activities,
        OptionalPart.Training,
        OptionalPart.Enterprises,
        OptionalPart.Assessment,
        OptionalPart.Recruitment,
    ];

    public static async Task<bool> IsNewHub(HubDatabase database) =>
        await database.First<string>($"select id from node where substr(path, 1, 3) = '/b-' limit 1") is null;

    /// <summary>For the command line, which has no journal.</summary>
    /// <param name="used">Parts that the first roster already uses.</param>
    public static async Task Store(HubDatabase database, OptionalPart[] used)
    {
        foreach (var part in Off.Except(used))
        {
            await database.Execute(PartSwitches.Off(part));
        }
    }

    internal static Changes Changes() =>
        Off.Aggregate(new Changes(), static (all, part) => all.May(PartSwitches.Off(part)));
}
