namespace Modules.Supervision;

/// <summary>Switching a part changes which duties apply to every branch.</summary>
internal sealed class DutyPartFollower : IFeature, IPartFollower
{
    private static Sql Branches =>
        $"select id from node where kind in ('Branch', 'JointBranch') and dissolved_at is null";

    public void Switched(Changes changes) => changes.May(DutyTouch.Rows(Branches));
}
