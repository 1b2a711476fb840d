namespace Platform.Organisation;

public sealed class WorklistData : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts => [PutOff];

    private static MyDataPart PutOff =>
        MyDataPart.OpenToUnconfirmed(
            "putOff",
            "工作台暂缓的事项",
            ["desk_put_off"],
            "select kind, until from desk_put_off where member = @Member order by until"
        );
}
