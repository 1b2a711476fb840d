using Platform.Http;

namespace Platform.Organisation;

/// <summary>For those who keep the members' files: whom to congratulate in a month.</summary>
[Tags("Members")]
[OpenToUnconfirmed]
public sealed class BirthdayRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyGet(
                "/nodes/{id}/birthdays",
                async Task<Answer<BirthdaysView>> (
                    string id,
                    int? month,
                    Acting acting,
                    NodeAccess access,
                    BirthdayQueries birthdays,
                    TimeProvider clock,
                    CancellationToken cancellation
                ) =>
                {
                    var today = new HubCalendar().DateOf(clock.Now());
                    if (
                        month is < 1 or > 12
                        || await access.OpenAsync(id, acting.Actor.Member, cancellation) is not { } place
                    )
                    {
                        return month is < 1 or > 12 ? CommonRefusals.Invalid : CommonRefusals.NotFound;
                    }

                    if (Rights.AuthorizePersonnel(acting, place.Node.Path) is { } refusal)
                    {
                        return refusal;
                    }

                    // Asked in December, January means next January.
                    var requested = new DateOnly(
                        month < today.Month - 6 ? today.Year + 1 : today.Year,
                        month ?? today.Month,
                        1
                    );
                    var rows = await birthdays.In(place.Node.Path, requested, cancellation);
                    return new BirthdaysView(
                        requested.Month,
                        [.. rows.Take(BirthdayQueries.Max)],
                        rows.Count > BirthdayQueries.Max
                    );
                }
            )
            .Shows(Shown.Roster, MemberActions.Look, "names");
}

/// <param name="More">There are more than shown: those below have fewer.</param>
public sealed record BirthdaysView(int Month, PartyBirthday[] Birthdays, bool More);
