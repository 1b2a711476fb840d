using Modules.Registry;

namespace Modules.Supervision;

/// <summary>The words that the ledger's workbook and the handbook share with the ledger's page.</summary>
internal static class LedgerWords
{
    public static string Late(LedgerGathering gathering) => gathering.Backfill is null ? "事后录入" : "补录";

    public static string Get(DevelopmentStep step) =>
        step switch
        {
            DevelopmentStep.Applied => "递交入党申请书",
            DevelopmentStep.Activist => "确定为入党积极分子",
            DevelopmentStep.Candidate => "列为发展对象",
            DevelopmentStep.Admitted => "接收为预备党员",
            DevelopmentStep.Extended => "延长预备期",
            DevelopmentStep.Converted => "转正",
            DevelopmentStep.SteppedBack => "退回上一阶段",
            _ => "终止",
        };

    /// <summary>An evaluation has no record to sign. It runs until its grades are released.</summary>
    public static string Get(LedgerDuty duty) =>
        duty is { Duty: DutyIds.Evaluation, State: DutyState.ToSign } ? "进行中" : Get(duty.State);

    public static string Get(DutyState state) =>
        state switch
        {
            DutyState.Done => "已完成",
            DutyState.ToSign => "待签署",
            DutyState.Missed => "未完成",
            DutyState.Unmeasured => "暂不统计",
            DutyState.Unrecorded => "未记录",
            _ => "未到期",
        };
}
