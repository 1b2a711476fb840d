namespace Platform.Organisation;

/// <summary>Who may put a new sign-in code in the place of somebody's password: pure.</summary>
public static class AccountRules
{
    /// <summary>
    /// Null: this officer may. Whoever holds the code can act as the member, so it never goes upwards or sideways: who keeps
    /// the member's file gives it, and for a member with offices somebody above every one of them. Nobody is above the root,
    /// so there another officer who keeps its files does. Posts in what members
    /// founded themselves do not count: they govern nobody in the tree, and their holder's file is kept like any member's.
    /// </summary>
    public static Refusal? AuthorizeCode(Actor actor, Actor member) =>
        Approval.Bars(actor, member.Member) ? AccountRefusals.Own
        : Rights.AuthorizePersonnel(actor, member.Path) is not null ? CommonRefusals.NotFound
        : member.Offices.All(office =>
            OutsideTree.IsOutside(office.Path)
            || Rights.AuthorizeSuperior(actor, office.Path) is null
            || (Rights.IsRoot(office.Path) && Rights.AuthorizePersonnel(actor, office.Path) is null)
        )
            ? null
        : AccountRefusals.Above;
}
