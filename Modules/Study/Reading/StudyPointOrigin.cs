namespace Modules.Study;

internal sealed class StudyPointOrigin : IFeature, IPointOrigin
{
    public Sql Title(Sql id) => StudyNoticeTarget.TitleOf(id);
}
