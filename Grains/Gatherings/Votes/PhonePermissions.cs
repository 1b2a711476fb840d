using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>Permission from above to hold secret votes on phones.</summary>
/// <param name="Until">Its last day; null if it was withdrawn.</param>
[method: ExplicitConstructor]
public sealed record PhoneConsent(long Version, string Reason, DateOnly? Until);

/// <summary>Grants the permission or, without a last day, withdraws it.</summary>
public sealed record AllowPhones(string? RequestId, [Text(200)] string? Reason, DateOnly? Until = null);

/// <summary>
/// Stores whether an organisation may hold secret votes on phones. No Party rule makes an online ballot valid in a
/// meeting, so secret votes are on paper unless the level above grants this permission, for up to a year.
/// </summary>
public sealed class PhonePermissions(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    HubCalendar calendar
) : IFeature
{
    public Task<PhoneConsent?> Latest(string node) =>
        database.First<PhoneConsent>(
            $"select version, reason, until from phone_permission where node = {node} order by version desc limit 1"
        );

    public async Task<bool> Allows(string node, DateOnly day) => (await Latest(node))?.Until >= day;

    public Task<Refusal?> Set(Actor actor, string node, AllowPhones request) =>
        commands.Run(actor.Member, request.RequestId, $"{node}/phones", async now =>
        {
            if (AuthorizeAbove(actor, await organisation.Node(node, default)) is { } refusal)
            {
                return refusal;
            }

            if (Texts.Required(() => request.Reason) is not { } reason)
            {
                return VoteRefusals.Reason;
            }

            var (today, version) = (calendar.DateOf(now), ((await Latest(node))?.Version ?? 0) + 1);
            return request.Until < today || request.Until > today.AddYears(1)
                ? VoteRefusals.PhonesUntil
                : new Changes()
                    .Must(
                        $"insert into phone_permission (node, version, reason, until, decided_by, at) values ({node}, {version}, {reason}, {request.Until}, {actor.Member}, {now})"
                    )
                    .Audit(VoteActions.Phones, node, $"version {version}")
                    .NotifyPage(node, NoticeKinds.Offices, node);
        });

    /// <summary>
    /// Refuses unless the actor is an officer of the level above the organisation. The top organisation decides for
    /// itself.
    /// </summary>
    public static Refusal? AuthorizeAbove(Actor actor, NodeRow? node)
    {
        if (
            node is null
            || OutsideTree.IsOutside(node.Path)
            || !(Rights.Belongs(actor, node.Path) || Rights.IsOfficerOf(actor, node.Path))
        )
        {
            return CommonRefusals.NotFound;
        }

        return DataRights.AuthorizeStanding(actor, node.Kind, node.Path) is null ? null : RightRefusals.SuperiorOnly;
    }
}
