import soundIcon from "icons/volume-up.svg";
import { useEffect, useState } from "react";
import { useStore } from "../../state";
import { audioContext, Banner, Button, Dialog, Field, Select, toastError } from "../../ui";
import { microphoneProblem, openMicrophone } from "../audio/microphone";
import { canChooseSpeaker, testSpeaker } from "../audio/speaker";
import { useSoftphone } from "../context";
import { t } from "../texts";

const meterMs = 100;
/** The meter spans this many decibels below full scale. */
const meterRange = 60;
/** A level that the noise of a quiet room does not reach. */
const speechPercent = 35;

/** The choice of microphone and speaker, with a test of each. A choice takes effect at once, also in a call. */
export function AudioSettings({ onClose }: { onClose: () => void }) {
  const { line } = useSoftphone();
  const { microphone, speaker } = useStore(line.settings);
  const test = useMicrophoneTest(microphone);
  const devices = useDevices(test.level !== undefined);
  const choice = (kind: MediaDeviceKind, chosen: string | undefined, choose: (device: string) => void) => (
    <Select value={chosen ?? ""} onChange={(event) => choose(event.target.value)}>
      <option value="">{t("systemDefault")}</option>
      {devices
        .filter((device) => device.kind === kind && device.label && device.deviceId !== "default")
        .map(({ deviceId, label }) => (
          <option key={deviceId} value={label}>
            {label}
          </option>
        ))}
    </Select>
  );
  const footer = (
    <Button variant="primary" onClick={onClose}>
      {t("done")}
    </Button>
  );
  return (
    <Dialog title={t("audioSettings")} size="small" footer={footer} onClose={onClose} closeOnOutsideClick>
      <div className="stack">
        <Field label={t("microphone")}>{choice("audioinput", microphone, (id) => line.chooseMicrophone(id))}</Field>
        {test.problem ? (
          <Banner tone="danger">{test.problem}</Banner>
        ) : (
          <div className="phone-test">
            <meter aria-label={t("level")} max={100} value={test.level ?? 0} />
            <p role="status">{t(test.hasHeard ? "microphoneWorks" : "speakNow")}</p>
          </div>
        )}
        {canChooseSpeaker && (
          <Field label={t("speaker")}>{choice("audiooutput", speaker, (id) => line.chooseSpeaker(id))}</Field>
        )}
        <Button icon={soundIcon} onClick={() => testSpeaker(speaker).catch(toastError)}>
          {t("testSpeaker")}
        </Button>
      </div>
    </Dialog>
  );
}

/** Browsers name the devices only once the microphone is open. */
function useDevices(isOpen: boolean): readonly MediaDeviceInfo[] {
  const [devices, setDevices] = useState<readonly MediaDeviceInfo[]>([]);
  useEffect(() => {
    if (!isOpen) return;
    const list = () => navigator.mediaDevices.enumerateDevices().then(setDevices);
    list();
    navigator.mediaDevices.addEventListener("devicechange", list);
    return () => navigator.mediaDevices.removeEventListener("devicechange", list);
  }, [isOpen]);
  return devices;
}

/** Opens the microphone for itself, because the phone's track is silent between calls. */
function useMicrophoneTest(device: string | undefined) {
  const [test, setTest] = useState<{ level?: number; hasHeard?: boolean; problem?: string }>({});
  useEffect(() => {
    setTest({});
    const measuring = openMicrophone(device).then(
      (track) => {
        const source = audioContext().createMediaStreamSource(new MediaStream([track]));
        const analyser = audioContext().createAnalyser();
        source.connect(analyser);
        const timer = setInterval(() => {
          const level = levelOf(analyser);
          setTest(({ hasHeard }) => ({ level, hasHeard: hasHeard || level >= speechPercent }));
        }, meterMs);
        return () => {
          clearInterval(timer);
          source.disconnect();
          track.stop();
        };
      },
      (error: unknown) => setTest({ problem: t(`microphone.${microphoneProblem(error)}`) }),
    );
    return () => void measuring.then((stop) => stop?.());
  }, [device]);
  return test;
}

function levelOf(analyser: AnalyserNode): number {
  const samples = new Float32Array(analyser.fftSize);
  analyser.getFloatTimeDomainData(samples);
  const power = samples.reduce((sum, sample) => sum + sample * sample, 0) / samples.length;
  return Math.round(100 * Math.max(0, 1 + (10 * Math.log10(power)) / meterRange));
}
