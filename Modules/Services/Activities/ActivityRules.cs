using System.Text.RegularExpressions;

namespace Modules.Services;

/// <summary>What a plan has to be like.</summary>
internal static partial class ActivityRules
{
    public const int MaxTitle = 60;
    public const int MaxText = 4_000;
    public const int MaxPlaces = 2_000;
    private const int MaxOptions = 3;
    private static readonly TimeSpan Ahead = TimeSpan.FromDays(366);
    private static readonly TimeSpan Longest = TimeSpan.FromDays(7);

    /// <summary>The plan with its texts cleaned, or what is wrong with it.</summary>
    public static (ActivityPlan Plan, Refusal? Refusal) Check(ActivityPlan? plan, DateTimeOffset now)
    {
        if (plan is not { Options: { Length: >= 1 and <= MaxOptions } options } || options.Any(static it => it is null))
        {
            return (plan!, ActivityRefusals.Options);
        }

        if (
            (Texts.Required(() => plan.Title), Texts.Optional(() => plan.About), Texts.Required(() => plan.Place))
                is not
                ({ } title, { } about, { } place)
            || options.Any(static it => Texts.Optional(() => it.Title) is null)
        )
        {
            return (plan, ActivityRefusals.Text);
        }

        plan = plan with
        {
            Title = title,
            About = about,
            Place = place,
            Options = [.. options.Select(static it => it with { Title = PlainText.Clean(it.Title) })],
        };
        return (
            plan,
            options.Any(static it => it.Places is < 1 or > MaxPlaces) ? ActivityRefusals.Options
            : !options.All(it => IsTimed(it, now)) || options.Max(static it => it.EndsAt) <= now.Ms()
                ? ActivityRefusals.Time
            : plan.Kind == ActivityKind.Aid
            && plan.Options.Select(static it => it.Title).Concat([title, about, place]).Any(NamesHousehold)
                ? ActivityRefusals.Household
            : null
        );
    }

    /// <summary>
    /// No program recognises a name, but it does recognise an identity number and the number of a flat.
    /// </summary>
    private static bool NamesHousehold(string text) => Household().IsMatch(PlainText.HalfWidth(text));

    private static bool IsTimed(ActivityOption it, DateTimeOffset now) =>
        Moments.Is(it.StartsAt)
        && it.EndsAt > it.StartsAt
        && it.EndsAt - it.StartsAt <= Longest.TotalMilliseconds
        && it.StartsAt > (now - Ahead).Ms()
        && it.StartsAt < (now + Ahead).Ms();

    [GeneratedRegex(@"[0-9]{17}[0-9Xx]|单元\s*[0-9]{3,4}")]
    private static partial Regex Household();
}
