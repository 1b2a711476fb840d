namespace Modules.Services;

internal sealed class ProjectData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [Projects];

    private static MyDataPart Projects =>
        MyDataPart.OpenToUnconfirmed(
            "projects",
            "参加的项目",
            ["project_place"],
            """
            select j.title, p.at from project_place p join project j on j.id = p.project where p.member = @Member
                order by p.at
            """
        );
}
