namespace Platform.Core;

/// <summary>A hub that is set up in the browser begins with what every branch needs.</summary>
public static class FirstParts
{
    public static readonly IReadOnlyList<OptionalPart> Off =
    [
        OptionalPart.Services,
        OptionalPart.Activities,
        OptionalPart.Training,
        OptionalPart.Enterprises,
        OptionalPart.Assessment,
        OptionalPart.Recruitment,
    ];

    public static Changes Changes() =>
        Off.Aggregate(new Changes(), static (all, part) => all.May(PartSwitches.Off(part)));
}
